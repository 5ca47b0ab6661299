package org.hito.workflow.task.form;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import org.hito.form.FieldError;
import org.hito.form.FormSchema;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** No form of the creation accepts a period that ends before it starts. */
class PeriodsTest {

    @ParameterizedTest
    @CsvSource({
        "plan-actions, actions, start, end",
        "schedule-activities, activities, start, end",
        "secure-resources, cash, from, until",
        "bring-in-initiative, actions, start, end",
        "bring-in-initiative, cash, from, until"
    })
    void anEndMayEqualItsStartButNotPrecedeIt(String form, String list, String start, String end) throws IOException {
        String file = "forms/creation/" + form + ".form";
        FormSchema schema = FormSchema.read(file, Files.readString(Path.of(file)));
        ObjectNode data = JsonMapper.shared().createObjectNode();
        data.withArray(list).addObject().put(start, "2027-10-29").put(end, "2027-10-29");
        data.withArray(list).addObject().put(start, "2027-10-29").put(end, "2027-10-28");
        data.withArray(list).addObject().put(end, "2027-10-28");

        assertThat(new Answers(data).inOrder(schema.fields()))
                .containsExactly(FieldError.notBefore(list + "[1]." + end, LocalDate.of(2027, 10, 29)));
    }
}
