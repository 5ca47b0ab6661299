package org.hito.creation.dossier;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.hito.council.comparison.LabelledValues;
import org.hito.council.comparison.NamedStep;
import org.hito.creation.phase.FormTitles;
import org.hito.creation.phase.Registrations;
import org.hito.form.FormSchema;
import org.hito.form.FormValue;
import org.hito.form.RenamedRows;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.ObjectNode;

/** Compares the content of two frozen dossiers of a phase. Only the answers of steps that changed are rendered. */
public final class DossierComparison {

    /** The answers of a step, with the labels of the form that was filled in. */
    private record Rendered(String title, List<FormValue> values, RenamedRows renamed) {}

    interface Renderer {
        List<FormValue> render(FormSchema schema, ObjectNode data);
    }

    private final Map<String, JsonNode> before;
    private final Map<String, JsonNode> after;
    private final FormTitles forms;
    private final Renderer renderer;

    DossierComparison(JsonNode before, JsonNode after, FormTitles forms, Renderer renderer) {
        this.before = steps(before);
        this.after = steps(after);
        this.forms = forms;
        this.renderer = renderer;
    }

    /** The earlier answers of the steps that changed, except those of the given forms. */
    public LabelledValues before(Set<String> except) {
        return changedSteps(before, except);
    }

    /** Their later answers. */
    public LabelledValues after(Set<String> except) {
        return changedSteps(after, except);
    }

    NamedStep step(String form, String title) {
        if (!differs(form)) {
            return new NamedStep(form, title, false, List.of());
        }
        Rendered earlier = render(before, form);
        return NamedStep.compared(
                form, title, earlier.values(), render(after, form).values(), earlier.renamed());
    }

    private LabelledValues changedSteps(Map<String, JsonNode> steps, Set<String> except) {
        LabelledValues values = new LabelledValues();
        steps.keySet().stream()
                .filter(it -> !it.equals(DossierRemarks.ANSWERS_FORM) && !except.contains(it) && differs(it))
                .map(it -> render(steps, it))
                .forEach(it -> values.addAnswers(it.title(), it.values(), it.renamed()));
        return values;
    }

    private boolean differs(String form) {
        return !entry(before, form).path("data").equals(entry(after, form).path("data"));
    }

    private Rendered render(Map<String, JsonNode> steps, String form) {
        JsonNode entry = entry(steps, form);
        if (!(entry.path("data") instanceof ObjectNode data)) {
            return new Rendered(form, List.of(), RenamedRows.NONE);
        }
        FormSchema schema = forms.schema(entry.path("deployment").asString(""), form);
        RenamedRows renamed = entry(after, form).path("data") instanceof ObjectNode later
                ? RenamedRows.between(schema, data, later)
                : RenamedRows.NONE;
        return new Rendered(schema.title(), renderer.render(schema, renamed.followedIn(schema, data)), renamed);
    }

    /** The entries of a dossier by their forms, in its order. */
    public static Map<String, JsonNode> steps(JsonNode dossier) {
        Map<String, JsonNode> steps = new LinkedHashMap<>();
        steps.put(Registrations.FORM, dossier.path("registration"));
        dossier.path("entries").forEach(it -> steps.put(it.path("form").asString(""), it));
        return steps;
    }

    static JsonNode entry(Map<String, JsonNode> steps, String form) {
        return steps.getOrDefault(form, MissingNode.getInstance());
    }
}
