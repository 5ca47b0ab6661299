package org.hito.workflow.validation;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.Set;
import org.springframework.core.io.ClassPathResource;
import tools.jackson.databind.json.JsonMapper;

/**
 * The names and form fields that past releases of Hito shipped. A chamber's customised models may still rely on them, even
 * if today's standard models differ.
 *
 * @param vocabulary the delegates, variables, messages and roles that released models use
 * @param fields the field paths of each released form, by file name, as of the form's first release
 */
public record ReleasedModels(Vocabulary vocabulary, Map<String, Set<String>> fields) {

    private static final String RESOURCE = "region/released.json";

    /** Forms that Hito no longer ships, as the prefixes of their texts. A chamber's copies and translations of them are ignored. */
    private static final Set<String> RETIRED =
            Set.of("business.correct-deal", "business.correct-direct-deal", "operation.correct-letter");

    public static boolean isRetiredFile(String file) {
        return RETIRED.stream().anyMatch(it -> file.equals("forms/" + it.replace('.', '/') + ".form"));
    }

    public static boolean isRetiredText(String key) {
        return RETIRED.stream().anyMatch(it -> (key + ".").startsWith(it + "."));
    }

    static ReleasedModels load() {
        try (InputStream json = new ClassPathResource(RESOURCE).getInputStream()) {
            return JsonMapper.shared().readValue(json, ReleasedModels.class);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Whether the field was added to a form after its release, so that a regional copy of the form may lack it. */
    boolean isAddedLater(String form, String path) {
        Set<String> released = fields.get(form);
        return released != null && !released.contains(path);
    }
}
