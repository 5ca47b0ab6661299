package org.hito.admin;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.hito.identity.People;
import org.hito.identity.Role;
import org.hito.initiative.Initiatives;
import org.hito.platform.scheduling.JobItems;
import org.hito.platform.scheduling.UpgradeSteps;
import org.hito.workflow.engine.ModelIncidents;
import org.hito.workflow.engine.Models;
import org.hito.workflow.engine.StuckJobs;
import org.hito.workflow.external.ExternalTasks;
import org.hito.workflow.incident.BlockedStep;
import org.hito.workflow.incident.BlockedSteps;
import org.hito.workflow.incident.RepairRules;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.stereotype.Component;

/** Lists the process steps that have failed. Administrators can act on them; auditors can only read. */
@Component
public class Incidents {

    private final StuckJobs jobs;
    private final ModelIncidents modelIncidents;
    private final Models models;
    private final People people;
    private final MessageSource texts;
    private final ExternalTasks externalTasks;
    private final BlockedSteps steps;
    private final RepairRules rules;
    private final JobItems scheduled;
    private final Initiatives initiatives;

    Incidents(
            StuckJobs jobs,
            ModelIncidents modelIncidents,
            Models models,
            People people,
            MessageSource texts,
            ExternalTasks externalTasks,
            BlockedSteps steps,
            RepairRules rules,
            JobItems scheduled,
            Initiatives initiatives) {
        this.jobs = jobs;
        this.modelIncidents = modelIncidents;
        this.models = models;
        this.people = people;
        this.texts = texts;
        this.externalTasks = externalTasks;
        this.steps = steps;
        this.rules = rules;
        this.scheduled = scheduled;
        this.initiatives = initiatives;
    }

    /**
     * @param process the name of the process diagram
     * @param step the step's label in the diagram
     * @param reason the translated cause
     * @param retryable false if the model must be fixed, after which the user repeats the step
     * @param initiative the initiative that a faulty model or an external task blocks
     * @param may what the user may do: {@code retry}, {@code reassign}, {@code skip} and {@code remove}
     * @param modelError whether the chamber's model is at fault, and not Hito or another system
     */
    public record Incident(
            String id,
            String process,
            String step,
            @Nullable Instant since,
            String reason,
            boolean retryable,
            @Nullable UUID initiative,
            @Nullable String initiativeName,
            List<String> may,
            boolean modelError) {}

    public List<Incident> all(Locale language) {
        people.oversight().require();
        boolean repairs = people.permission(Role.ADMINISTRATOR).isGranted();
        Stream<Incident> stuck = jobs.all().stream()
                .map(it -> new Incident(
                        it.id(),
                        models.name(it.process(), language),
                        models.label(it.process(), it.element(), language),
                        it.since(),
                        reasonText(it.reason(), language),
                        true,
                        null,
                        null,
                        may(repairs, Optional.empty()),
                        false));
        Stream<Incident> external = externalTasks.stuck(language).stream()
                .map(it -> new Incident(
                        it.id(),
                        it.process(),
                        it.step(),
                        it.since(),
                        it.reason(),
                        true,
                        it.initiative(),
                        it.initiativeName(),
                        may(repairs, steps.of(it)),
                        false));
        return Stream.of(
                        stuck,
                        external,
                        scheduled.failures().stream().map(it -> describe(it, language)),
                        modelIncidents.open().stream().map(it -> describe(it, repairs, language)))
                .flatMap(it -> it)
                .toList();
    }

    private Incident describe(ModelIncidents.ModelIncident incident, boolean repairs, Locale language) {
        return new Incident(
                incident.id().toString(),
                models.name(incident.process(), language),
                incident.element().equals(incident.process())
                        ? texts.getMessage("model-incident.start", null, language)
                        : models.labelIn(incident.definition(), incident.element(), language),
                incident.since(),
                texts.getMessage(
                        "model-incident.cause." + incident.cause(), new Object[] {incident.detail()}, language),
                false,
                incident.initiative(),
                incident.initiativeName(),
                may(repairs, Optional.of(steps.of(incident))),
                !incident.cause().isOwnError());
    }

    private Incident describe(JobItems.Failure failure, Locale language) {
        UUID initiative = failure.item().initiative();
        String record = failure.item().id().toString();
        String kind = failure.job().startsWith(UpgradeSteps.JOB_PREFIX) ? "upkeep.upgrade" : "upkeep.job";
        return new Incident(
                failure.job() + "-" + record,
                texts.getMessage(kind, new Object[] {record}, language),
                texts.getMessage("upkeep.job." + failure.job(), null, language),
                failure.since(),
                reasonText(failure.reason(), language),
                false,
                initiative,
                initiative == null
                        ? null
                        : initiatives.names(List.of(initiative)).get(initiative),
                List.of(),
                false);
    }

    /** @param step empty for an automatic step */
    private List<String> may(boolean administrator, Optional<BlockedStep> step) {
        if (!administrator) {
            return List.of();
        }
        if (step.filter(BlockedStep.Duplicate.class::isInstance).isPresent()) {
            return List.of("remove");
        }
        List<String> may = new ArrayList<>(List.of("retry"));
        step.filter(it -> rules.reassign(it).isGranted()).ifPresent(it -> may.add("reassign"));
        step.filter(it -> rules.skip(it).isGranted()).ifPresent(it -> may.add("skip"));
        return may;
    }

    /** Translates the cause of a failure. Hito's own errors are message keys; other errors have their own text. */
    private String reasonText(@Nullable String reason, Locale language) {
        if (reason == null || reason.isBlank()) {
            return texts.getMessage("upkeep.incidents.unknown", null, language);
        }
        String ours = texts.getMessage(reason, null, null, language);
        return ours != null ? ours : texts.getMessage("upkeep.incidents.unexpected", new Object[] {reason}, language);
    }
}
