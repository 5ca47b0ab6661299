package org.hito.platform.download;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.time.OffsetDateTime;
import org.junit.jupiter.api.Test;

class SpanishCsvTest {

    @Test
    void usesSemicolonsDecimalCommasAndLocalTimes() {
        assertThat(Csv.spanishLine(
                        "a;b", new BigDecimal("-1250.5"), OffsetDateTime.parse("2027-03-12T09:30-05:00"), "=1", null))
                .isEqualTo("\"a;b\";-1250,5;\"2027-03-12 09:30:00\";\"'=1\";\"\"\r\n");
    }
}
