package org.hito.form;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class ListLayoutTest {

    @Test
    void everyShippedListShowsItsRequiredFieldsOnFewLines() throws IOException {
        Map<String, ListLayout> layouts = new TreeMap<>();
        for (Path file : FormsOfTheProductTest.forms()) {
            read(file).lists().forEach(it -> layouts.put(file + " " + it.path(), ListLayout.of(it, true)));
        }

        assertThat(layouts.keySet()).isNotEmpty().allSatisfy(list -> {
            ListLayout layout = layouts.get(list);
            assertThat(FormField.flatten(layout.folded()).stream().filter(FormField::required))
                    .as(list)
                    .isEmpty();
            assertThat(layout.lines().stream().filter(it -> it.size() > 1))
                    .as(list)
                    .hasSizeLessThanOrEqualTo(2);
        });
    }

    @Test
    void optionalFieldsFillTheLineAndThenFoldAway() throws IOException {
        ListLayout layout = layout("identify-actors", true);

        assertThat(layout.lines()).hasSize(1);
        assertThat(layout.columns())
                .extracting(FormField::key)
                .containsExactly("name", "kind", "municipality", "chainLink", "constituted");
        assertThat(layout.inputs()).extracting(FormField::key).endsWith("size", "anchor", "whyKey");
    }

    @Test
    void aRankHasAColumnOnlyIfItDoesMoreThanCountTheRows() throws IOException {
        assertThat(layout("prioritise-activities", true).inputs().get(0).key()).isEqualTo("activity");
        assertThat(layout("prioritise-activities", false).inputs().get(0).key()).isEqualTo("rank");
    }

    private static ListLayout layout(String form, boolean numbered) throws IOException {
        return ListLayout.of(
                read(Path.of("forms/creation/" + form + ".form")).lists().get(0), numbered);
    }

    private static FormSchema read(Path file) throws IOException {
        return FormSchema.read(file.toString(), Files.readString(file));
    }
}
