package org.hito.modelling.editor;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.form.FormSchema;
import org.hito.form.UnsupportedFormSchemaException;
import org.hito.platform.problem.NotFound;
import org.hito.workflow.engine.ShippedModels;
import org.hito.workflow.validation.ModelFiles;
import org.hito.workflow.validation.ProtectedElements;
import org.hito.workflow.validation.TaskAssignment;
import org.w3c.dom.Element;

/**
 * One process, form or decision table in a draft model release.
 *
 * @param own the draft's own files
 */
record DraftFile(String name, SortedMap<String, byte[]> own) {

    enum Type {
        PROCESS,
        FORM,
        TABLE
    }

    private static final Pattern EDITABLE = Pattern.compile("(bpmn|forms)/[^/]+/[^/]+\\.(bpmn|dmn|form)");
    private static final SortedMap<String, byte[]> SHIPPED = ShippedModels.files();
    private static final Map<String, Set<String>> PROTECTED = new ConcurrentHashMap<>();

    static List<DraftFile> all(SortedMap<String, byte[]> own) {
        return Stream.concat(SHIPPED.keySet().stream(), own.keySet().stream())
                .distinct()
                .filter(EDITABLE.asMatchPredicate())
                .map(it -> new DraftFile(it, own))
                .toList();
    }

    public Type type() {
        return name.endsWith(".form") ? Type.FORM : name.endsWith(".dmn") ? Type.TABLE : Type.PROCESS;
    }

    String folder() {
        return name.substring(name.indexOf('/') + 1, name.lastIndexOf('/'));
    }

    /** The id of the process, form or table, which is also its file name. */
    String id() {
        return ModelFiles.id(name);
    }

    /** The key of the title, and the beginning of all other text keys of the file. */
    String textPrefix() {
        return type() == Type.FORM ? folder() + "." + id() : id();
    }

    boolean isOwn() {
        return own.containsKey(name);
    }

    boolean exists() {
        return EDITABLE.matcher(name).matches() && (isOwn() || SHIPPED.containsKey(name));
    }

    /** The file as it comes with Hito, which may not exist. */
    DraftFile shipped() {
        return new DraftFile(name, new TreeMap<>());
    }

    /** This file in the draft of the other one. */
    DraftFile in(DraftFile other) {
        return new DraftFile(name, other.own);
    }

    /** Whether it is a process that people start themselves. */
    boolean isRequest() {
        return type() == Type.PROCESS
                && !SHIPPED.containsKey(name)
                && xml().all("startEvent").stream().anyMatch(it -> it.hasAttributeNS(ModelXml.CAMUNDA, "formRef"));
    }

    /** Empty unless it is a request. */
    Optional<DraftFile> startForm() {
        return xml().all("startEvent").stream()
                .map(this::formOf)
                .filter(it -> isRequest() && it.exists())
                .findFirst();
    }

    /** Whether it is a process that a chamber may add steps to. */
    boolean acceptsSteps() {
        return type() == Type.PROCESS && TaskAssignment.isExtensible(id());
    }

    /** Whether the task has a form of the chamber's own. */
    boolean isOwnStep(Element task) {
        DraftFile form = formOf(task);
        return ProcessGraph.is(task, "userTask") && form.exists() && !SHIPPED.containsKey(form.name);
    }

    /** Whether the task may be repeated, moved and removed: an own step, or a questionnaire of a phase. */
    boolean isFreeStep(Element task) {
        return isOwnStep(task)
                || (isPhase()
                        && ProcessGraph.is(task, "userTask")
                        && formOf(task).exists()
                        && !PROTECTED
                                .computeIfAbsent(name, it -> ProtectedElements.of(it, SHIPPED))
                                .contains(ModelXml.id(task)));
    }

    boolean isPhase() {
        return SHIPPED.containsKey(name) && id().startsWith("phase-");
    }

    /** A form in the folder that this file's tasks take their forms from. */
    DraftFile formNamed(String id) {
        return new DraftFile("forms/" + folder() + "/" + id + ".form", own);
    }

    DraftFile formOf(Element task) {
        return formNamed(task.getAttributeNS(ModelXml.CAMUNDA, "formRef"));
    }

    /** An id for this title that no file of the draft has. */
    String freeFileId(String title) {
        return freeId(Identifiers.kebabCase(title));
    }

    /** The wanted id, with a number if a file of the draft has it. */
    String freeId(String wanted) {
        Set<String> taken = all(own).stream().map(DraftFile::id).collect(Collectors.toSet());
        return Identifiers.unique(wanted, taken::contains);
    }

    byte[] content() {
        byte[] content = own.getOrDefault(name, SHIPPED.get(name));
        if (content == null) {
            throw new NotFound("problem.not-found");
        }
        return content;
    }

    DraftFile withContent(byte[] content) {
        return withFile(name, content);
    }

    /** This file in a draft where the given file has changed. */
    DraftFile withFile(String changed, byte[] content) {
        SortedMap<String, byte[]> files = new TreeMap<>(own);
        files.put(changed, content);
        return new DraftFile(name, files);
    }

    ModelXml xml() {
        return new ModelXml(content());
    }

    FormJson json() {
        return FormJson.parse(content());
    }

    /** Empty if the form is missing or has problems. */
    Optional<FormSchema> schema() {
        try {
            return exists() ? Optional.of(FormSchema.read(name, new String(content(), UTF_8))) : Optional.empty();
        } catch (UnsupportedFormSchemaException invalid) {
            return Optional.empty();
        }
    }

    /** The Spanish title. */
    String title() {
        String title = switch (type()) {
            case FORM -> json().title();
            case PROCESS -> xml().first("process").getAttribute("name");
            case TABLE -> xml().first("decision").getAttribute("name");
        };
        return title.isBlank() ? id() : title;
    }
}
