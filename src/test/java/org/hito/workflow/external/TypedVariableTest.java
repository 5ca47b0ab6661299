package org.hito.workflow.external;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.LocalDate;
import java.time.ZoneId;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TypedVariableTest {

    private static final ZoneId ZONE = ZoneId.of("America/Bogota");

    @Test
    void aDateIsADayInTheCommunityZone() {
        assertThat(TypedVariable.of(LocalDate.of(2027, 3, 31), ZONE).value()).isEqualTo("2027-03-31T00:00:00.000-0500");
        assertThat(read("date", "2027-04-01T03:00:00.000+0000")).isEqualTo("2027-03-31");
    }

    @Test
    void theTypeIsOptionalAndHasAnyCase() {
        assertThat(read(null, 7)).isEqualTo(7L);
        assertThat(read("LONG", "5000000000")).isEqualTo(5_000_000_000L);
        assertThat(read("double", 2.5)).isEqualTo(2.5);
        assertThat(read("Null", null)).isNull();
    }

    @ParameterizedTest
    @CsvSource({
        "Boolean,yes",
        "Integer,1.5",
        "Double,1e999999999",
        "Double,NaN",
        "Date,31/03/2027",
        "Object,rO0",
        "Json,{}"
    })
    void otherValuesAreRejected(String type, String value) {
        assertThatThrownBy(() -> read(type, value)).hasMessage("problem.worker.value");
    }

    private static Object read(String type, Object value) {
        return new TypedVariable(type, value, null).read("result", ZONE);
    }
}
