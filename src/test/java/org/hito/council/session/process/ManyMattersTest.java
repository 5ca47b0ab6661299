package org.hito.council.session.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.hito.form.FormField;
import org.hito.form.FormOption;
import org.hito.form.FormSchema;
import org.hito.form.FormSources;
import org.hito.form.ListIds;
import org.hito.workflow.task.form.TaskForms.PreparedForm;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

class ManyMattersTest {

    private static final Path FORM = Path.of("forms", "council", "convene-session.form");

    @Test
    void optionsCutFromTheFormAreAlsoDeselected() throws IOException {
        List<FormOption> waiting = Stream.of("a", "b", "c")
                .map(it -> new FormOption(it, "Asunto " + it))
                .toList();
        FormSchema schema =
                FormSchema.read(FORM.toString(), Files.readString(FORM)).withOptions(Map.of("items", waiting));
        ObjectNode ticked = JsonMapper.shared().createObjectNode();
        ticked.putArray("items").add("a").add("c");

        PreparedForm fewer = new PreparedForm(
                        null, schema, ticked, ticked, null, Map::of, ListIds.NONE, FormSources.NONE)
                .offeringFirst("items", 2, "Dos de tres");

        FormField items = fewer.schema().field("items").orElseThrow();
        assertThat(items.options()).isEqualTo(waiting.subList(0, 2));
        assertThat(items.help()).isEqualTo("Dos de tres");
        assertThat(List.of(fewer.initial(), fewer.data()))
                .allSatisfy(it -> assertThat(it.get("items"))
                        .extracting(JsonNode::asString)
                        .containsExactly("a"));
        assertThat(ticked.get("items")).hasSize(2);
    }
}
