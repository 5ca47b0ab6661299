package org.hito.workflow.validation;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.camunda.bpm.model.bpmn.Bpmn;
import org.camunda.bpm.model.bpmn.instance.FlowElement;
import org.hito.form.FormSchema;
import org.hito.testing.AtDepth;
import org.hito.testing.Depth;
import org.hito.testing.RegionArchive;
import org.hito.workflow.region.RegionFolder;
import org.hito.workflow.region.RegionModels;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.FieldSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Tests backward compatibility: a chamber's folder of models that was valid for an earlier version of Hito must stay
 * valid when the standard models change.
 */
@AtDepth(Depth.CI)
public class ReleasedModelsTest {

    /** The releases that have a regional folder, oldest first. */
    public static final List<String> RELEASES = List.of("18e81ffd", "279c79ee", "e7529605", "116fa0a0", "b1ef84df");

    private static final String FORM = "forms/creation/record-commitments.form";

    private final SortedMap<String, byte[]> released = RegionArchive.files(RELEASES.get(0));
    private final SortedMap<String, byte[]> shipped =
            RegionFolder.read(Path.of("target/classes")).files();

    @ParameterizedTest
    @CsvSource({"18e81ffd, 153", "279c79ee, 174", "e7529605, 179", "116fa0a0, 181", "b1ef84df, 181"})
    void theReleasedFolderPassesTodaysCheck(String commit, int files) {
        SortedMap<String, byte[]> folder = RegionArchive.files(commit);

        assertThat(folder).hasSize(files);
        assertThat(new RegionModels(shipped, folder).faults()).isEmpty();
    }

    @ParameterizedTest
    @FieldSource("RELEASES")
    void eachReleasedFilePassesAloneAmongTodaysFiles(String commit) {
        SortedMap<String, byte[]> folder = RegionArchive.files(commit);

        assertThat(Depth.sample(List.copyOf(folder.keySet()), 20))
                .isNotEmpty()
                .allSatisfy(file ->
                        assertThat(faults(file, folder.get(file))).as(file).isEmpty());
    }

    @ParameterizedTest
    @FieldSource("RELEASES")
    void everyReleasedElementKeepsItsIdAndScopeSoThatInstancesCanMigrate(String commit) {
        SortedMap<String, byte[]> folder = RegionArchive.files(commit);

        assertThat(folder.keySet())
                .filteredOn(file -> file.endsWith(".bpmn"))
                .isNotEmpty()
                .allSatisfy(
                        file -> assertThat(scopes(shipped.get(file))).containsAllEntriesOf(scopes(folder.get(file))));
    }

    @Test
    void theListInTheJarMatchesTheReleasedFolders() {
        Map<String, Set<String>> fields = new TreeMap<>();
        Vocabulary used = Vocabulary.of(Map.of());
        for (String commit : RELEASES) {
            SortedMap<String, byte[]> folder = RegionArchive.files(commit);
            used = used.plus(Vocabulary.of(folder));
            folder.forEach((file, content) -> {
                if (file.endsWith(".form")) {
                    FormSchema form = FormSchema.read(file, new String(content, UTF_8));
                    fields.putIfAbsent(
                            file,
                            FormCheck.answers(form.fields(), new TreeMap<>()).keySet());
                }
            });
        }

        ReleasedModels listed = ReleasedModels.load();
        Vocabulary builtIn = Vocabulary.of(Map.of());

        assertThat(listed.vocabulary().plus(builtIn)).isEqualTo(used);
        assertThat(listed).isEqualTo(new ReleasedModels(listed.vocabulary(), fields));
    }

    @Test
    void aRegionalFormMayLackAFieldThatWasAddedLater() {
        shipped.put(FORM, withField(shipped.get(FORM), "textfield"));

        assertThat(faults(FORM, released.get(FORM))).isEmpty();
    }

    @Test
    void aRegionalFormThatHasTheAddedFieldKeepsItsType() {
        shipped.put(FORM, withField(shipped.get(FORM), "textfield"));

        assertThat(faults(FORM, withField(released.get(FORM), "number")))
                .singleElement()
                .asString()
                .contains("addedLater", "Keep its type");
    }

    @Test
    void aCopyOfAnUnreleasedFormKeepsAllItsFields() {
        String file = "forms/creation/unreleased.form";
        byte[] copy = replaced(released.get(FORM), "\"record-commitments\"", "\"unreleased\"");
        shipped.put(file, withField(copy, "textfield"));

        assertThat(faults(file, copy)).singleElement().asString().contains("addedLater", "was removed");
    }

    @ParameterizedTest
    @CsvSource({
        "bpmn/creation/phase-strategy.bpmn, ${compileDossierDelegate}, ${successorDelegate}",
        "bpmn/creation/phase-strategy.bpmn, ${round &gt; 1}, ${successor &gt; 1}",
        "bpmn/council/council-approval.bpmn, name=\"council., name=\"successor."
    })
    void aReleasedNameStaysPermittedWhenShippedModelsNoLongerUseIt(String file, String name, String successor) {
        assertThat(new String(released.get(file), UTF_8)).contains(name);
        shipped.replaceAll((any, content) -> replaced(content, name, successor));

        // The simulation warns that the step differs from its successor.
        assertThat(faults(file, released.get(file)))
                .filteredOn(it -> !it.warning())
                .isEmpty();
    }

    private List<ModelFault> faults(String file, byte[] regional) {
        return new RegionModels(shipped, new TreeMap<>(Map.of(file, regional))).faults();
    }

    private static Map<String, String> scopes(byte[] model) {
        return Bpmn.readModelFromStream(new ByteArrayInputStream(model))
                .getModelElementsByType(FlowElement.class)
                .stream()
                .collect(Collectors.toMap(
                        FlowElement::getId, it -> it.getParentElement().getAttributeValue("id")));
    }

    private static byte[] withField(byte[] form, String type) {
        JsonNode json = JsonMapper.shared().readTree(form);
        json.withArrayProperty("components")
                .addObject()
                .put("type", type)
                .put("id", "Field_AddedLater")
                .put("key", "addedLater")
                .put("label", "Campo nuevo");
        return JsonMapper.shared().writeValueAsBytes(json);
    }

    private static byte[] replaced(byte[] content, String from, String to) {
        return new String(content, UTF_8).replace(from, to).getBytes(UTF_8);
    }
}
