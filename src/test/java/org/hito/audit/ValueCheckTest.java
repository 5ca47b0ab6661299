package org.hito.audit;

import static org.assertj.core.api.Assertions.assertThat;

import java.security.SecureRandom;
import java.util.Map;
import org.hito.audit.AuditLogVerifier.Flaw;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Checks that changes to an audit entry's salts, or to the JSON text around its values, are detected although they
 * alter no value.
 */
class ValueCheckTest {

    private static final String DATA = "{\"grounds\":\"good\",\"vote\":\"APPROVE\"}";

    private final byte[] salts = SaltedValues.salts(new SecureRandom(), 2);
    private final JsonNode leaf = JsonMapper.shared()
            .createObjectNode()
            .put(ValueCheck.VALUES, SaltedValues.commitment(salts, JsonMembers.of(DATA)));

    @Test
    void unchangedValuesPassTheCheck() {
        assertThat(new ValueCheck().of(1, leaf, salts, DATA)).isNull();
        JsonNode none = JsonMapper.shared()
                .createObjectNode()
                .put(ValueCheck.VALUES, SaltedValues.commitment(new byte[0], Map.of()));
        assertThat(new ValueCheck().of(1, none, new byte[0], "{}")).isNull();
        assertThat(new ValueCheck().of(1, none, new byte[1], "{}")).isEqualTo(Flaw.DATA_CHANGED);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                DATA + " and more",
                " " + DATA,
                "{\"grounds\":\"bad\",\"grounds\":\"good\",\"vote\":\"APPROVE\"}",
                "{\"gr\\ounds\":\"good\",\"vote\":\"APPROVE\"}",
                ""
            })
    void changedDataAreDetected(String data) {
        assertThat(new ValueCheck().of(1, leaf, salts, data)).isEqualTo(Flaw.DATA_CHANGED);
    }

    @Test
    void everyFlippedByteOfTheSaltsIsFound() {
        for (int i = 0; i < salts.length; i++) {
            byte[] changed = salts.clone();
            changed[i] ^= (byte) 0xE0;
            assertThat(new ValueCheck().of(1, leaf, changed, DATA))
                    .as("byte " + i)
                    .isEqualTo(Flaw.DATA_CHANGED);
        }
    }
}
