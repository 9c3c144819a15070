# Override for docker-compose.yml, used by make.sh to build substitute images when the public ones cannot be pulled.
services:
  kafka:
    build: {context: ., dockerfile: docker/stand-ins/Dockerfile, target: kafka}
  history:
    build: {context: ., dockerfile: docker/stand-ins/Dockerfile, target: postgres}
  mail:
    build: {context: ., dockerfile: docker/stand-ins/Dockerfile, target: sink}
  webhook:
    build: {context: ., dockerfile: docker/stand-ins/Dockerfile, target: sink}
