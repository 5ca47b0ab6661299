package org.hito.modelling.approval;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.hito.council.item.FrozenDocumentRenderer;
import org.hito.council.item.FrozenDocuments;
import org.hito.council.item.ItemDocument;
import org.hito.modelling.release.ModelRelease;
import org.hito.modelling.release.ModelReleases;
import org.hito.modelling.release.ReleaseFiles;
import org.hito.platform.Ids;
import org.hito.platform.problem.NotFound;
import org.springframework.stereotype.Component;

/**
 * Supplies the document attached to the council's vote on a model release. Its frozen text is the release's manifest (the
 * file names with their hashes), whose SHA-256 is the release's hash.
 */
@Component
class ReleaseVoteDocument implements FrozenDocuments, FrozenDocumentRenderer {

    private static final Pattern PATH = Pattern.compile("/model-releases/([0-9a-f-]{36})/changes");

    private final ModelReleases releases;

    ReleaseVoteDocument(ModelReleases releases) {
        this.releases = releases;
    }

    static ItemDocument of(ModelRelease release, String name) {
        return new ItemDocument(name, release.path() + "/changes", release.hash());
    }

    @Override
    public boolean handles(String path) {
        return PATH.matcher(path).matches();
    }

    @Override
    public Set<String> there(Collection<String> paths) {
        return paths.stream().filter(it -> find(it).isPresent()).collect(Collectors.toSet());
    }

    @Override
    public Optional<String> text(String path) {
        return find(path).map(it -> ReleaseFiles.manifest(releases.ownFiles(it.id())));
    }

    @Override
    public Optional<RenderedDocument> read(String path) {
        return find(path)
                .map(it -> new RenderedDocument(it.description(), "modelling/change-list :: proof", it, List.of()));
    }

    private Optional<ModelRelease> find(String path) {
        Matcher matcher = PATH.matcher(path);
        try {
            return matcher.matches() ? Ids.find(matcher.group(1)).map(releases::get) : Optional.empty();
        } catch (NotFound deleted) {
            return Optional.empty();
        }
    }
}
