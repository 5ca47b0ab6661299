package org.hito.modelling.editor;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.hito.command.ButtonCommand;
import org.hito.command.CommandRoute;
import org.hito.command.Redirect;
import org.hito.identity.People;
import org.hito.identity.Role;
import org.hito.modelling.release.ModelRelease;
import org.hito.modelling.release.ModelReleases;
import org.hito.modelling.release.ReleaseStatus;
import org.hito.platform.Permission;
import org.hito.platform.problem.StateConflict;
import org.hito.workflow.validation.BlockedRequestTypes;
import org.hito.workflow.validation.ModelFault;
import org.hito.workflow.validation.SendBackCheck;
import org.springframework.http.HttpStatus;

/**
 * Creates a draft in which corrected requests start over and return to whoever sent them back. Types that earlier releases of the
 * editor have drawn can skip a limit or a review after a correction, or end when the council returns them.
 */
@CommandRoute(
        name = "draft-restarted-requests",
        summary = "Start a draft in which the corrected requests of the active release start over",
        page = "/model-releases/{id}/restart-requests",
        status = HttpStatus.CREATED,
        errors = CommandRoute.Errors.ALL,
        notice = "model-release.restart.drafted")
public class DraftRestartedRequests implements ButtonCommand<ModelRelease, ModelRelease>, BlockedRequestTypes {

    /** The files of a release never change once it is active. */
    private final Map<UUID, Set<String>> blockedByRelease = new ConcurrentHashMap<>();

    private final ModelReleases releases;
    private final DraftTexts texts;
    private final People people;

    DraftRestartedRequests(ModelReleases releases, DraftTexts texts, People people) {
        this.releases = releases;
        this.texts = texts;
        this.people = people;
    }

    /** The names of the active request types that the draft would correct. */
    public List<String> flawedTypes() {
        return flawed(releases.active()).stream()
                .map(it -> blockedTypes().contains(processId(it))
                        ? texts.message("restart.blocked", texts.title(it))
                        : texts.title(it))
                .toList();
    }

    @Override
    public Set<String> blockedTypes() {
        ModelRelease active = releases.active();
        return blockedByRelease.computeIfAbsent(
                active.id(),
                id -> flawed(active, it -> false).stream().map(this::processId).collect(Collectors.toSet()));
    }

    private String processId(DraftFile file) {
        return ModelXml.id(file.xml().first("process"));
    }

    private List<DraftFile> flawed(ModelRelease release) {
        return flawed(release, SendBackCheck::endsOnReturn);
    }

    /** The types that can skip a reviewer or a limit, and those with one of the other problems. */
    private List<DraftFile> flawed(ModelRelease release, Predicate<ModelFault> other) {
        SortedMap<String, byte[]> own = releases.ownFiles(release.id());
        return releases.problems(release).stream()
                .filter(it -> other.test(it)
                        || SendBackCheck.skipsReviewer(it)
                        || (it.isBypass()
                                && !RequestRestart.shortcuts(texts.graph(new DraftFile(it.file(), own)))
                                        .isEmpty()))
                .map(ModelFault::file)
                .distinct()
                .map(it -> new DraftFile(it, own))
                .toList();
    }

    @Override
    public Permission permission(ModelRelease release) {
        return people.permission(Role.ADMINISTRATOR);
    }

    @Override
    public Permission precondition(ModelRelease release) {
        return Permission.granted()
                .unless(
                        release.status() != ReleaseStatus.ACTIVE
                                || flawed(release).isEmpty(),
                        () -> new StateConflict("problem.model-release-nothing-to-restart"));
    }

    @Override
    public ModelRelease execute(ModelRelease release) {
        SortedMap<String, byte[]> files = releases.ownFiles(release.id());
        for (DraftFile flawed : flawed(release)) {
            DraftFile file = new DraftFile(flawed.name(), files);
            files = texts.withGraph(file, texts.graph(file)).own();
        }
        return releases.draft(texts.message("restart.description"), release.id(), files);
    }

    @Override
    public Redirect redirect(ModelRelease release, ModelRelease draft, Redirect standard) {
        return standard.to(draft.path());
    }

    @Override
    public String location(ModelRelease draft) {
        return "/api" + draft.path();
    }
}
