package org.hito.workflow.list;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.hito.form.FieldError;
import org.hito.form.FormSchema;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

class RowNameChecksTest {

    private static final String MAP = "forms/creation/map-cluster.form";

    @Test
    void storedFaultsPassAndNewOnesDoNot() throws IOException {
        FormSchema schema = FormSchema.read(MAP, Files.readString(Path.of(MAP)));
        ObjectNode stored = (ObjectNode) JsonMapper.shared().readTree("""
                {"components": [{"name": "Fincas"}, {"name": "fincas"}], "links": [{"from": "Fincas", "to": "Puerto"}]}
                """);
        ObjectNode corrected = stored.deepCopy();
        corrected.withArray("links").addObject().put("from", "Vivero").put("to", "Fincas");

        assertThat(RowNameChecks.errors(schema, stored, null))
                .extracting(FieldError::field)
                .containsExactly("components[1].name", "links[0].to");
        assertThat(RowNameChecks.errors(schema, corrected, stored))
                .extracting(FieldError::field)
                .containsExactly("links[1].from");
    }
}
