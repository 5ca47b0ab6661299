package org.hito.assurance.analysis;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.form.FormTexts;
import org.hito.platform.problem.NotFound;
import org.hito.workflow.engine.Decisions;
import org.hito.workflow.engine.DeployedForms;
import org.hito.workflow.engine.DeployedForms.DeployedForm;
import org.hito.workflow.engine.DeployedSources;
import org.hito.workflow.engine.DeployedSources.Source;
import org.hito.workflow.engine.DeployedVersions;
import org.hito.workflow.engine.DeployedVersions.Kind;
import org.hito.workflow.engine.DeployedVersions.Version;
import org.hito.workflow.engine.Models;
import org.hito.workflow.task.FormTextSource;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/**
 * Shows past versions of forms and models, and the changes between two versions. They contain no initiative's data, so any
 * signed-in user may read them.
 */
@Component
public class PastVersions {

    /** A form or model with the versions in which it changed, oldest first. */
    public record VersionedResource(Kind kind, String key, String name, List<Version> versions) {}

    /**
     * @param asked the requested version
     * @param version the version that introduced the content in force at that time
     * @param other the version that it is compared with, or null for the first
     * @param questions the questions, if it is a form
     * @param rules the rows, if it is a decision table
     */
    public record VersionComparison(
            VersionedResource thing,
            int asked,
            Version version,
            @Nullable Version other,
            List<VersionChange> changes,
            List<FormQuestion> questions,
            List<Decisions.Rule> rules) {}

    private final DeployedVersions versions;
    private final DeployedSources sources;
    private final DeployedForms forms;
    private final Models models;
    private final Decisions decisions;
    private final FormTextSource texts;
    private final MessageSource messages;

    PastVersions(
            DeployedVersions versions,
            DeployedSources sources,
            DeployedForms forms,
            Models models,
            Decisions decisions,
            FormTextSource texts,
            MessageSource messages) {
        this.versions = versions;
        this.sources = sources;
        this.forms = forms;
        this.models = models;
        this.decisions = decisions;
        this.texts = texts;
        this.messages = messages;
    }

    /**
     * @param of the key and version, as audit entries name them: {@code record-commitments:3}
     * @param with the version to compare with, or null for the previous one
     */
    public VersionComparison show(String of, @Nullable Integer with) {
        Kind kind = kind(source(of));
        int colon = of.lastIndexOf(':');
        int requestedNumber = Integer.parseInt(of.substring(colon + 1));
        String key = of.substring(0, colon);
        List<Version> all =
                versions.of(key).stream().filter(it -> it.kind() == kind).toList();
        Version version = inForce(all, requestedNumber).orElseThrow(() -> new NotFound("problem.version-not-found"));
        Version other = with == null
                ? inForce(all, version.version() - 1).orElse(null)
                : inForce(all, with).orElseThrow(() -> new NotFound("problem.version-not-found"));
        return new VersionComparison(
                new VersionedResource(version.kind(), key, name(version), all),
                requestedNumber,
                version,
                other,
                other == null || other.equals(version) ? List.of() : changes(other, version),
                version.kind() == Kind.FORM ? questions(form(version)) : List.of(),
                version.kind() == Kind.TABLE ? decisions.rules(key, version.version()) : List.of());
    }

    /** The business rule tasks of a model. Forms and tables have none. */
    public List<Models.RuleTask> ruleTasks(Version version) {
        return version.kind() != Kind.MODEL
                ? List.of()
                : models.definitionId(version.key(), version.version())
                        .map(it -> models.ruleTasks(it, locale()))
                        .orElse(List.of());
    }

    /** The file as it was deployed. */
    public Source source(String of) {
        return sources.of(of).orElseThrow(() -> new NotFound("problem.version-not-found"));
    }

    /** All resources of a kind that were ever deployed, most recently changed first. */
    public List<VersionedResource> all(Kind kind) {
        return versions.of(null).stream()
                .filter(it -> it.kind() == kind)
                .collect(Collectors.groupingBy(Version::key))
                .values()
                .stream()
                .map(it -> new VersionedResource(kind, last(it).key(), name(last(it)), it))
                .sorted(Comparator.comparing(
                                (VersionedResource it) -> last(it.versions()).since())
                        .reversed()
                        .thenComparing(VersionedResource::name))
                .toList();
    }

    private static Version last(List<Version> versions) {
        return versions.getLast();
    }

    private static Kind kind(Source source) {
        return source.name().endsWith(".form") ? Kind.FORM : source.name().endsWith(".bpmn") ? Kind.MODEL : Kind.TABLE;
    }

    private static Optional<Version> inForce(List<Version> all, int version) {
        return all.stream().filter(it -> it.version() <= version).reduce((one, later) -> later);
    }

    private List<VersionChange> changes(Version before, Version after) {
        return switch (after.kind()) {
            case FORM -> FormChanges.between(form(before).schema(), form(after).schema(), texts(form(after)));
            case MODEL ->
                ModelChanges.between(
                                models.outline(before.key(), before.version()),
                                models.outline(after.key(), after.version()),
                                (id, drawn) -> named(after.key() + "." + id, drawn))
                        .stream()
                        .map(this::withPeople)
                        .toList();
            case TABLE ->
                DecisionTableChanges.between(
                        decisions.rules(before.key(), before.version()),
                        decisions.rules(after.key(), after.version()),
                        number -> messages.getMessage("analysis.version.row", new Object[] {number}, locale()));
        };
    }

    /** Replaces the keys by which a model names a task's assignees with their labels. */
    private VersionChange withPeople(VersionChange it) {
        return it.kind() == VersionChange.Kind.GIVEN
                ? new VersionChange(it.kind(), it.element(), it.name(), people(it.before()), people(it.after()))
                : it;
    }

    private String people(@Nullable String keys) {
        return Stream.of(Objects.requireNonNullElse(keys, "").split(","))
                .filter(it -> !it.isEmpty())
                .map(it -> String.valueOf(messages.getMessage("analysis.done-by." + it, null, it, locale())))
                .collect(Collectors.joining(", "));
    }

    private DeployedForm form(Version version) {
        return forms.in(version.deployment(), version.key());
    }

    private List<FormQuestion> questions(DeployedForm form) {
        return FormQuestion.of(form.schema().localised(texts(form)));
    }

    private String name(Version version) {
        if (version.kind() == Kind.FORM) {
            DeployedForm form = form(version);
            return form.schema().localised(texts(form)).title();
        }
        String drawn = Objects.requireNonNullElse(version.name(), version.key());
        return named(version.kind() == Kind.TABLE ? "DecisionTable." + version.key() : version.key(), drawn);
    }

    private FormTexts texts(DeployedForm form) {
        return texts.of(form, locale());
    }

    /** Translates a name. The diagram itself contains the Spanish one. */
    private String named(String key, String drawn) {
        String translated =
                locale().getLanguage().equals("es") ? drawn : messages.getMessage(key, null, drawn, locale());
        return translated == null ? drawn : translated;
    }

    private static Locale locale() {
        return LocaleContextHolder.getLocale();
    }
}
