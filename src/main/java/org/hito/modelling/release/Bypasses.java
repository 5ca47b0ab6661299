package org.hito.modelling.release;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.hito.workflow.validation.ModelFault;
import org.hito.workflow.validation.ModelFiles;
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
        List<ModelFault> found =
                releases.problems(release).stream().filter(ModelFault::isBypass).toList();
        Map<String, byte[]> files = found.isEmpty() ? Map.of() : releases.ownFiles(release.id());
        return found.stream()
                .map(it -> new Bypass(
                        it.file(),
                        ModelFiles.processName(Objects.requireNonNull(files.get(it.file()))),
                        it.element(),
                        it.message(LocaleContextHolder.getLocale()),
                        it.path()))
                .toList();
    }
}
