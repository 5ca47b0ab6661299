package org.hito.modelling.editor;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.hito.modelling.release.ModelRelease;
import org.hito.modelling.release.ModelReleases;
import org.hito.platform.problem.NotFound;
import org.hito.platform.problem.StateConflict;
import org.hito.workflow.engine.ModelChecks;
import org.hito.workflow.validation.ModelFault;
import org.springframework.stereotype.Component;
import org.springframework.ui.Model;

/** Opens and saves the files of a draft model release for an administrator. */
@Component
class Drafts {

    /** Programs make the same changes by uploading files. */
    static final String API = "POST /api/model-releases/{id}/files";

    private final ModelReleases releases;
    private final DraftTexts texts;
    private final ModelChecks checks;

    Drafts(ModelReleases releases, DraftTexts texts, ModelChecks checks) {
        this.releases = releases;
        this.texts = texts;
        this.checks = checks;
    }

    ModelRelease editable(String id) {
        ModelRelease release = releases.visible(id);
        releases.mayEdit(release).require();
        return release;
    }

    DraftFile file(ModelRelease release, String name) {
        DraftFile file = new DraftFile(name, releases.ownFiles(release.id()));
        if (!file.exists()) {
            throw new NotFound("problem.not-found");
        }
        return file;
    }

    /** Rejects a change to a file that was saved after the user opened it. Changes to other files do not conflict. */
    void requireVersion(DraftFile file, String version) {
        if (!texts.version(file).equals(version)) {
            throw StateConflict.harmless("problem.model-release-changed");
        }
    }

    void save(ModelRelease release, DraftFile changed) {
        Set<String> removed = new HashSet<>(releases.ownFiles(release.id()).keySet());
        removed.removeAll(changed.own().keySet());
        releases.save(release.id(), release.revision(), changed.own(), removed);
    }

    /** The blocking problems that a change would bring to files that have none. */
    List<ModelFault> newProblems(ModelRelease release, DraftFile changed) {
        Set<String> faulty = checks.faults(releases.ownFiles(release.id())).stream()
                .filter(ModelFault::blocksUpload)
                .map(ModelFault::file)
                .collect(Collectors.toSet());
        return checks.faults(changed.own()).stream()
                .filter(it -> it.blocksUpload() && !faulty.contains(it.file()))
                .toList();
    }

    /** Adds what every page about one file shows. */
    void describe(ModelRelease release, DraftFile file, Model model) {
        model.addAttribute("release", release)
                .addAttribute("file", file)
                .addAttribute("fileTitle", texts.title(file))
                .addAttribute("version", texts.version(file));
    }
}
