package org.hito.modelling.release;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import org.hito.audit.AuditLog;
import org.hito.command.SubjectLoader;
import org.hito.command.Target;
import org.hito.identity.People;
import org.hito.identity.Role;
import org.hito.modelling.auditevent.ModellingAuditEvents;
import org.hito.platform.Ids;
import org.hito.platform.Permission;
import org.hito.platform.RequestCache;
import org.hito.platform.problem.BadInput;
import org.hito.platform.problem.NotFound;
import org.hito.platform.problem.StateConflict;
import org.hito.platform.text.InvisibleCharacters;
import org.hito.workflow.engine.Deployments;
import org.hito.workflow.engine.ModelChecks;
import org.hito.workflow.engine.ShippedModels;
import org.hito.workflow.validation.ModelFault;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/**
 * Reads and changes model releases: versions of the chamber's processes, forms and decision tables. A method checks the
 * current user's access only if its comment says so.
 */
@Component
public class ModelReleases implements SubjectLoader<ModelRelease> {

    private static final int MAX_DESCRIPTION = 200;
    private static final String NOT_FOUND = "problem.not-found";

    private record Active() {}

    private record OneRelease(UUID id) {}

    private record OwnFiles(UUID release) {}

    private record ReleasesByDeployment() {}

    private final ReleaseTable table;
    private final Deployments deployments;
    private final ModelChecks checks;
    private final People people;
    private final AuditLog auditLog;

    ModelReleases(ReleaseTable table, Deployments deployments, ModelChecks checks, People people, AuditLog auditLog) {
        this.table = table;
        this.deployments = deployments;
        this.checks = checks;
        this.people = people;
        this.auditLog = auditLog;
    }

    /** For administrators and auditors; the newest first. */
    public List<ModelRelease> all() {
        requireReader();
        return table.all();
    }

    /** For administrators and auditors. */
    public ModelRelease visible(String id) {
        requireReader();
        return get(Ids.of(id));
    }

    private void requireReader() {
        if (!people.current().has(Role.AUDITOR)) {
            people.require(Role.ADMINISTRATOR);
        }
    }

    /** Granted to administrators while the release is a draft. */
    public Permission mayEdit(ModelRelease release) {
        return people.permission(Role.ADMINISTRATOR).and(isDraft(release));
    }

    private static Permission isDraft(ModelRelease release) {
        return Permission.granted()
                .unless(
                        release.status() != ReleaseStatus.DRAFT,
                        () -> new StateConflict("problem.model-release-not-draft"));
    }

    @Override
    public ModelRelease find(Target target) {
        return visible(target.text("id"));
    }

    @Override
    public ModelRelease lock(Target target) {
        requireReader();
        return lock(target.id(NOT_FOUND));
    }

    /** Releases change rarely, so one lock orders all their changes and deployments. */
    private ModelRelease lock(UUID id) {
        deployments.lock();
        return table.find(id).orElseThrow(() -> new NotFound(NOT_FOUND));
    }

    @Override
    public String title(ModelRelease release) {
        return release.description();
    }

    @Override
    public String page(ModelRelease release) {
        return release.path();
    }

    public ModelRelease get(UUID id) {
        return RequestCache.read(new OneRelease(id), () -> table.find(id)).orElseThrow(() -> new NotFound(NOT_FOUND));
    }

    public ModelRelease active() {
        return RequestCache.read(new Active(), table::active).orElseThrow(() -> new NotFound(NOT_FOUND));
    }

    public Optional<ModelRelease> findByItem(UUID councilItem) {
        return table.ofItem(councilItem);
    }

    public Optional<ModelRelease> ofDeployment(String deployment) {
        return table.ofDeployment(deployment);
    }

    /** The ids of the engine's deployments of a release. */
    public List<String> deployments(UUID release) {
        return RequestCache.read(new ReleasesByDeployment(), table::releasesByDeployment).entrySet().stream()
                .filter(it -> it.getValue().equals(release))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** A new map of the chamber's own files. */
    public SortedMap<String, byte[]> ownFiles(UUID release) {
        return new TreeMap<>(RequestCache.<Map<String, byte[]>>read(new OwnFiles(release), () -> table.files(release)));
    }

    /** The own files, and the shipped files that they do not replace. */
    public SortedMap<String, byte[]> allFiles(UUID release) {
        SortedMap<String, byte[]> all = ShippedModels.files();
        all.putAll(ownFiles(release));
        return all;
    }

    /**
     * Everything that the check finds, including non-blocking findings, and the later changes that a pending release would
     * undo.
     */
    public List<ModelFault> problems(ModelRelease release) {
        List<ModelFault> problems = new ArrayList<>(checks.faults(ownFiles(release.id())));
        if (release.isPending()) {
            ModelRelease active = active();
            merge(release, active).ifPresent(it -> problems.addAll(0, it.problems(active.number())));
        }
        return problems;
    }

    /** Present if the release has never been active and its base has been superseded. */
    Optional<ReleaseMerge> merge(ModelRelease release, ModelRelease active) {
        return Optional.ofNullable(release.base())
                .filter(base -> release.activatedAt() == null && !base.equals(active.id()))
                .map(base -> new ReleaseMerge(ownFiles(base), ownFiles(release.id()), ownFiles(active.id())));
    }

    /** Denied while a problem blocks the release. */
    public Permission withoutProblems(ModelRelease release) {
        return Permission.granted()
                .unless(
                        problems(release).stream().anyMatch(release::isBlockedBy),
                        () -> new StateConflict("problem.model-release-problems"));
    }

    /** @param base the release that was active when the caller put the files together */
    @Transactional
    public ModelRelease draft(String description, UUID base, Map<String, byte[]> files) {
        if (description.length() > MAX_DESCRIPTION || InvisibleCharacters.hasForbiddenInLine(description)) {
            throw new BadInput("problem.model-release-description", MAX_DESCRIPTION);
        }
        deployments.lock();
        SortedMap<String, byte[]> own = ReleaseFiles.withoutShipped(files, table.files(base));
        ReleaseFiles.requireWithinLimits(own);
        ModelRelease draft = table.addDraft(description.strip(), base, own);
        auditLog.record(ReleaseRecords.entry(ReleaseStatus.DRAFT.event(), draft));
        return draft;
    }

    /**
     * Changes files of a draft. Removing a file that replaces a shipped one restores the shipped one.
     *
     * @throws StateConflict if the release is not a draft, or has been saved since the expected revision
     */
    @Transactional
    public ModelRelease save(UUID id, int expectedRevision, Map<String, byte[]> changed, Set<String> removed) {
        ModelRelease draft = lock(id);
        isDraft(draft)
                .unless(
                        draft.revision() != expectedRevision,
                        () -> StateConflict.harmless("problem.model-release-changed"))
                .require();
        SortedMap<String, byte[]> before = table.files(id);
        SortedMap<String, byte[]> files = new TreeMap<>(before);
        files.keySet().removeAll(removed);
        files.putAll(changed);
        SortedMap<String, byte[]> after = ReleaseFiles.withoutShipped(files, before);
        ReleaseFiles.requireWithinLimits(after);
        Set<String> names = ReleaseFiles.differing(before, after);
        if (names.isEmpty()) {
            return draft;
        }
        ModelRelease edited = draft.edited(ReleaseFiles.hash(after));
        table.replaceFiles(id, names, after);
        table.update(edited);
        auditLog.record(ReleaseRecords.entry(ModellingAuditEvents.MODEL_RELEASE_EDITED, edited)
                .with("changedFiles", String.join(", ", names)));
        return edited;
    }

    @Transactional
    public ModelRelease submit(UUID id, UUID councilItem) {
        return store(lock(id).submitted(councilItem), ReleaseStatus.SUBMITTED.event());
    }

    /** Records the end of the vote, or discards the release. */
    @Transactional
    public ModelRelease changeStatus(UUID id, ReleaseStatus status) {
        return store(lock(id).withStatus(status), status.event());
    }

    /** Supersedes the active release. The caller holds the lock and deploys the files. */
    ModelRelease markActive(ModelRelease release, Instant at, String event) {
        table.active()
                .ifPresent(it -> store(it.withStatus(ReleaseStatus.SUPERSEDED), ReleaseStatus.SUPERSEDED.event()));
        return store(release.activated(at), event);
    }

    private ModelRelease store(ModelRelease release, String event) {
        table.update(release);
        auditLog.record(ReleaseRecords.entry(event, release));
        return release;
    }
}
