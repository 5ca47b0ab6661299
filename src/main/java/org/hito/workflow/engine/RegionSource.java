package org.hito.workflow.engine;

import org.springframework.context.i18n.LocaleContextHolder;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.camunda.bpm.engine.RepositoryService;
import org.hito.platform.startup.StartupRefused;
import org.hito.workflow.region.ModelFault;
import org.hito.workflow.region.RegionFolder;
import org.hito.workflow.region.RegionModels;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.stereotype.Component;

/**
 * Where the models of the region come from: the folder that {@code hito.models-dir} names, or what was deployed last where it names
 * none, so that a start without the setting takes nothing away.
 */
@Component
class RegionSource implements RegionProblems {

    private static final Logger LOG = LoggerFactory.getLogger(RegionSource.class);
    private static final String NONE = "none";

    private final String folder;
    private final RepositoryService repository;
    private volatile List<ModelFault> tolerated = List.of();

    RegionSource(@Value("${hito.models-dir:}") String folder, RepositoryService repository) {
        this.folder = folder.strip();
        this.repository = repository;
    }

    /**
     * A fault that the deployed files already have never stops a start, because a newer Hito may check more strictly.
     *
     * @throws StartupRefused if the folder brings a new error
     */
    RegionModels with(SortedMap<String, byte[]> standard) {
        SortedMap<String, byte[]> region = folder.isEmpty() ? kept() : folder.equals(NONE) ? new TreeMap<>() : named();
        RegionModels models = new RegionModels(standard, region);
        List<ModelFault> faults = region.isEmpty() ? List.of() : models.faults();
        if (!faults.stream().allMatch(ModelFault::warning)) {
            List<ModelFault> existing = new RegionModels(standard, deployed()).faults();
            refuse(faults.stream()
                    .filter(it -> !it.warning() && !existing.contains(it))
                    .toList());
        }
        faults.forEach(it -> LOG.warn("Regional model {}", it));
        tolerated = faults;
        return models;
    }

    @Override
    public List<Problem> problems() {
        return tolerated.stream()
                .collect(Collectors.groupingBy(
                        ModelFault::file,
                        TreeMap::new,
                        Collectors.mapping(it -> (it.element() + " " + it.message(LocaleContextHolder.getLocale())).strip(), Collectors.joining(" "))))
                .entrySet()
                .stream()
                .map(it -> new Problem(it.getKey(), it.getValue()))
                .toList();
    }

    private SortedMap<String, byte[]> named() {
        RegionFolder read = RegionFolder.read(Path.of(folder));
        refuse(read.faults());
        return read.files();
    }

    private static void refuse(List<ModelFault> faults) {
        if (!faults.isEmpty()) {
            throw new StartupRefused("The models of the region cannot be used, and nothing was changed:"
                    + faults.stream().map(it -> "\n- " + it).collect(Collectors.joining())
                    + "\nMend them, or start with --hito.models-dir=" + NONE + " to work with those of Hito.");
        }
    }

    private SortedMap<String, byte[]> deployed() {
        return repository
                .createDeploymentQuery()
                .deploymentName(ModelDeployment.NAME)
                .orderByDeploymentTime()
                .desc()
                .listPage(0, 1)
                .stream()
                .filter(it -> repository.getDeploymentResourceNames(it.getId()).contains(RegionModels.LIST))
                .map(it -> DeployedRegion.files(repository, it.getId()))
                .findFirst()
                .orElseGet(TreeMap::new);
    }

    private SortedMap<String, byte[]> kept() {
        SortedMap<String, byte[]> files = deployed();
        if (!files.isEmpty()) {
            LOG.warn(
                    "hito.models-dir names no folder: the {} files of the region go on as they were deployed last. Name their folder, or start with --hito.models-dir={} to work with the models of Hito",
                    files.size(),
                    NONE);
        }
        return files;
    }
}
