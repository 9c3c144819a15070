package io.pgbaton.cli.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ReplacedFilesTest {

    @Test
    void listsOnlyReplacedCode() {
        assertThat(ReplacedFiles.in("""
                7f00-7f01 r--p 00000000 fe:00 11     /usr/lib/libssl.so.3 (deleted)
                7f01-7f02 r-xp 0001f000 fe:00 11     /usr/lib/libssl.so.3 (deleted)
                7f02-7f03 r-xp 0001f000 fe:00 12     /usr/lib/libc.so.6
                7f03-7f04 rw-s 00000000 00:01 13     /dev/zero (deleted)
                """)).containsExactly("libssl.so.3");
    }
}
