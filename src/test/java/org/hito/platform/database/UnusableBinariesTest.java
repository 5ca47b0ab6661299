package org.hito.platform.database;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UnusableBinariesTest {

    @Test
    void onlyWindowsRefusesAPathWithAnAccent() {
        String path = "C:\\Users\\José\\hito\\data";

        assertThat(UnusableBinaries.ofPath("Windows 11", path)).get().asString().contains(path, "--hito.data-dir");
        assertThat(UnusableBinaries.ofPath("Windows 11", "C:\\Program Files\\hito"))
                .isEmpty();
        assertThat(UnusableBinaries.ofPath("Mac OS X", "/Users/José")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    -1073741515 | false | ''                                                              | Visual C++
                    0           | true  | Cannot run program "initdb": error=2, No such file or directory | Alpine
                    127         | true  | unshare: failed to execute initdb: No such file or directory    | Alpine
                    127         | false | initdb: error while loading shared libraries: libz.so.1: no     | libz.so.1
                    134         | false | dyld[7]: Library not loaded: @rpath/libpq.5.dylib               | libpq.5.dylib
                    """)
    void aFailureOfTheComputerNamesItsCauseAndTheWayOut(int status, boolean musl, String output, String cause) {
        assertThat(UnusableBinaries.ofFailure(status, output, musl))
                .get()
                .asString()
                .contains(cause, "--spring.datasource.url");
    }

    @Test
    void otherFailuresAreLeftToTheServersLog() {
        assertThat(UnusableBinaries.ofFailure(1, "pg_ctl: could not start server: No such file or directory", false))
                .isEmpty();
    }
}
