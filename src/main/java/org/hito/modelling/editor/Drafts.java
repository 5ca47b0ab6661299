package org.hito.modelling.editor;

import java.util.Set;
import org.hito.modelling.release.ModelRelease;
import org.hito.modelling.release.ModelReleases;
import org.hito.platform.NotFound;
import org.hito.platform.StateMoved;
import org.springframework.stereotype.Component;
import org.springframework.ui.Model;

/** Opens and saves the files of a draft for an administrator. */
@Component
class Drafts {

    /** Programs make the same changes by uploading files. */
    static final String API = "POST /api/model-releases/{id}/files";

    private final ModelReleases releases;
    private final DraftTexts texts;

    Drafts(ModelReleases releases, DraftTexts texts) {
        this.releases = releases;
        this.texts = texts;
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
            throw StateMoved.slip("problem.model-release-changed");
        }
    }

    void save(ModelRelease release, DraftFile changed) {
        releases.save(release.id(), release.revision(), changed.own(), Set.of());
    }

    /** Adds what every page about one file shows. */
    void describe(ModelRelease release, DraftFile file, Model model) {
        model.addAttribute("release", release)
                .addAttribute("file", file)
                .addAttribute("fileTitle", texts.title(file))
                .addAttribute("version", texts.version(file));
    }
}
