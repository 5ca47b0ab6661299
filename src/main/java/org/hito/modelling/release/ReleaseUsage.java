package org.hito.modelling.release;

import java.text.Collator;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.hito.platform.RequestCache;
import org.hito.platform.sql.Rows;
import org.hito.workflow.engine.Models;
import org.hito.workflow.engine.OutdatedDeployments;
import org.hito.workflow.migration.RunningInstances;
import org.hito.workflow.migration.RunningInstances.Usage;
import org.hito.workflow.validation.ModelFiles;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/**
 * Finds the initiatives whose running processes use a given model release or process model. One initiative can use
 * several releases at once.
 */
@Component
public class ReleaseUsage {

    /**
     * @param own whether the active release replaces or adds it
     * @param onLatest how many initiatives follow its latest version
     * @param onEarlier how many follow an earlier one
     */
    public record ActiveModel(String name, String file, boolean own, int version, int onLatest, int onEarlier) {}

    public record NamedInitiative(UUID id, String name) {}

    private record AllUsage() {}

    private final RunningInstances instances;
    private final ModelReleases releases;
    private final Models models;
    private final JdbcClient jdbc;
    private final OutdatedDeployments outdatedDeployments;

    ReleaseUsage(
            RunningInstances instances,
            ModelReleases releases,
            Models models,
            JdbcClient jdbc,
            OutdatedDeployments outdatedDeployments) {
        this.instances = instances;
        this.releases = releases;
        this.models = models;
        this.jdbc = jdbc;
        this.outdatedDeployments = outdatedDeployments;
    }

    public int count(ModelRelease release) {
        return initiativesOn(release).size();
    }

    /** Sorted by name. */
    public List<NamedInitiative> initiatives(ModelRelease release) {
        return jdbc.sql("SELECT id, name FROM initiative_view WHERE id = ANY (?) ORDER BY name, id")
                .param(initiativesOn(release).toArray(UUID[]::new))
                .query(Rows.of(NamedInitiative.class))
                .list();
    }

    /** The releases with work that can be migrated. After an upgrade, these include the active one. */
    public List<ModelRelease> withOutdatedWork() {
        List<String> outdated = outdatedDeployments.among(
                usage().stream().map(Usage::deployment).toList());
        return releases.all().stream()
                .filter(it -> releases.deployments(it.id()).stream().anyMatch(outdated::contains))
                .toList();
    }

    /** The processes of the active release, sorted by name. */
    public List<ActiveModel> activeModels(Locale locale) {
        UUID active = releases.active().id();
        Set<String> own = releases.ownFiles(active).keySet();
        return releases.allFiles(active).keySet().stream()
                .filter(file -> file.endsWith(".bpmn"))
                .flatMap(file -> activeModel(file, own.contains(file), locale).stream())
                .sorted(Comparator.comparing(ActiveModel::name, Collator.getInstance(locale)))
                .toList();
    }

    private Optional<ActiveModel> activeModel(String file, boolean own, Locale locale) {
        String process = ModelFiles.id(file);
        return models.latestId(process)
                .map(latest -> new ActiveModel(
                        models.name(process, locale),
                        file,
                        own,
                        models.version(latest),
                        matching(it -> it.definition().equals(latest)).size(),
                        matching(it -> it.process().equals(process)
                                        && !it.definition().equals(latest))
                                .size()));
    }

    private Set<UUID> initiativesOn(ModelRelease release) {
        List<String> deployments = releases.deployments(release.id());
        return deployments.isEmpty() ? Set.of() : matching(it -> deployments.contains(it.deployment()));
    }

    private Set<UUID> matching(Predicate<Usage> condition) {
        return usage().stream()
                .filter(condition)
                .flatMap(it -> it.initiatives().stream())
                .collect(Collectors.toSet());
    }

    private List<Usage> usage() {
        return RequestCache.read(new AllUsage(), instances::usage);
    }
}
