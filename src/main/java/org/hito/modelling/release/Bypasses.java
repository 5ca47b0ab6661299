package org.hito.modelling.release;

import java.util.List;
import java.util.Objects;
import org.hito.workflow.region.ModelFault;
import org.hito.workflow.region.ModelFiles;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/** Lists the paths around an approval that the check finds in a release, for its pages and its vote. The caller checks access. */
@Component("bypasses")
public class Bypasses {

    /**
     * @param process its name
     * @param step the id of the step after which the answers can be different
     * @param path the ids of the nodes and flows of the path
     */
    public record Bypass(String file, String process, String step, String message, List<String> path) {}

    private final ModelReleases releases;

    Bypasses(ModelReleases releases) {
        this.releases = releases;
    }

    public List<Bypass> of(ModelRelease release) {
        return releases.problems(release).stream()
                .filter(ModelFault::isBypass)
                .map(it -> new Bypass(
                        it.file(),
                        name(release, it.file()),
                        it.element(),
                        it.message(LocaleContextHolder.getLocale()),
                        it.path()))
                .toList();
    }

    private String name(ModelRelease release, String file) {
        return ModelFiles.processName(
                Objects.requireNonNull(releases.ownFiles(release.id()).get(file)));
    }
}
