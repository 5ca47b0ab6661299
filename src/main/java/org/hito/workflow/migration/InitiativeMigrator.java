package org.hito.workflow.migration;

import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.camunda.bpm.engine.OptimisticLockingException;
import org.camunda.bpm.engine.ProcessEngineException;
import org.camunda.bpm.engine.ProcessEnginePersistenceException;
import org.hito.initiative.InitiativeStatus;
import org.hito.initiative.Initiatives;
import org.hito.platform.CurrentUser;
import org.hito.platform.lock.InitiativeLocks;
import org.hito.workflow.engine.Models;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/** Moves all running work of an initiative to the latest models. A rehearsal is the same call in a transaction that is rolled back. */
@Component
public class InitiativeMigrator {

    private static final Logger LOG = LoggerFactory.getLogger(InitiativeMigrator.class);

    private final RunningInstances instances;
    private final InstanceMigrator migrator;
    private final TaskChanges tasks;
    private final Initiatives initiatives;
    private final InitiativeLocks locks;
    private final Models models;
    private final MessageSource messages;
    private final CurrentUser currentUser;
    private final NewRequiredQuestions requiredQuestions;

    InitiativeMigrator(
            RunningInstances instances,
            InstanceMigrator migrator,
            TaskChanges tasks,
            Initiatives initiatives,
            InitiativeLocks locks,
            Models models,
            MessageSource messages,
            CurrentUser currentUser,
            NewRequiredQuestions requiredQuestions) {
        this.instances = instances;
        this.migrator = migrator;
        this.tasks = tasks;
        this.initiatives = initiatives;
        this.locks = locks;
        this.models = models;
        this.messages = messages;
        this.currentUser = currentUser;
        this.requiredQuestions = requiredQuestions;
    }

    /**
     * @return nothing if the initiative is up to date. The list does not depend on {@code skipped}
     * @throws MigrationBlocked if it cannot be migrated now
     */
    @Transactional(propagation = Propagation.MANDATORY)
    public List<MigrationChange> migrate(UUID initiative, SkippedSteps skipped, String grounds) {
        locks.lock(initiative);
        List<RunningInstance> outdated = instances.outdated(initiative);
        if (outdated.stream().allMatch(RunningInstance::isVote)) {
            return List.of();
        }
        MigrationChangeList changes = new MigrationChangeList(messages);
        boolean onHold = initiatives.get(initiative).status() == InitiativeStatus.ON_HOLD;
        return currentUser.asProcess(() -> {
            Map<String, TaskChanges.OpenTask> before = tasks.snapshot(initiative);
            requiredQuestions
                    .of(outdated)
                    .forEach(it -> changes.add(
                            MigrationChange.Kind.FORM_CHANGED,
                            it.process(),
                            "question-required",
                            it.title(),
                            it.question()));
            outdated.forEach(it -> migrate(it, new InstanceMigrator.Request(skipped, grounds, onHold, changes)));
            tasks.compare(before, tasks.snapshot(initiative), changes);
            return changes.sorted();
        });
    }

    private void migrate(RunningInstance instance, InstanceMigrator.Request request) {
        String name = models.name(instance.process(), LocaleContextHolder.getLocale());
        if (instance.isVote()) {
            request.changes().addOnce(MigrationChange.Kind.VOTE_UNCHANGED, instance.process(), "vote", name);
            return;
        }
        try {
            migrator.migrate(instance, request);
            tasks.update(instance);
            request.changes().addOnce(MigrationChange.Kind.PROCESS_MIGRATED, instance.process(), "process", name);
        } catch (OptimisticLockingException | ProcessEnginePersistenceException temporary) {
            throw temporary;
        } catch (ProcessEngineException rejected) {
            LOG.warn("The engine cannot migrate process instance {}", instance.id(), rejected);
            throw new MigrationBlocked("engine", instance.process(), name);
        }
    }
}
