package org.hito.form;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

class ActivityAnswerTest {

    private static final String FORM = "forms/creation/register-initiative.form";
    private static final String KEY = "economicActivity";

    @ParameterizedTest
    @CsvSource({"1410, 3511, false", "9998, 3511, true", "9998, 9998, false"})
    void aNewCodeMustBeListed(String sent, String stored, boolean refused) throws IOException {
        FormSchema schema = FormSchema.read(FORM, Files.readString(Path.of(FORM)));

        var errors = FormDataValidator.check(schema, answer(sent), answer(stored), FormDataValidator.Mode.COMPLETE)
                .errors();

        assertThat(errors.stream().filter(it -> it.field().equals(KEY))).hasSize(refused ? 1 : 0);
    }

    private static ObjectNode answer(String code) {
        return JsonNodeFactory.instance.objectNode().put(KEY, code);
    }
}
