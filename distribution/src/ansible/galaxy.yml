---
namespace: pgbaton
name: fleet
version: 1.0.0
readme: README.md
authors:
  - The pgbaton project
description: Installs and upgrades a pgbaton fleet
license:
  - Apache-2.0
tags:
  - database
  - linux
