package org.hito.workflow.engine;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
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
class RegionSource {

    private static final Logger LOG = LoggerFactory.getLogger(RegionSource.class);
    private static final String NONE = "none";

    private final String folder;
    private final RepositoryService repository;

    RegionSource(@Value("${hito.models-dir:}") String folder, RepositoryService repository) {
        this.folder = folder.strip();
        this.repository = repository;
    }

    /** @throws StartupRefused naming each fault and its mend */
    RegionModels with(SortedMap<String, byte[]> standard) {
        return checked(standard, folder.isEmpty() ? deployed() : folder.equals(NONE) ? new TreeMap<>() : named());
    }

    private SortedMap<String, byte[]> named() {
        RegionFolder read = RegionFolder.read(Path.of(folder));
        refuse(read.faults());
        return read.files();
    }

    static RegionModels checked(SortedMap<String, byte[]> standard, SortedMap<String, byte[]> region) {
        RegionModels models = new RegionModels(standard, region);
        if (!region.isEmpty()) {
            refuse(models.faults());
        }
        return models;
    }

    private static void refuse(List<ModelFault> faults) {
        if (!faults.isEmpty()) {
            throw new StartupRefused("The models of the region cannot be used, and nothing was changed:"
                    + faults.stream().map(it -> "\n- " + it).collect(Collectors.joining())
                    + "\nMend them, or start with --hito.models-dir=" + NONE + " to work with those of Hito.");
        }
    }

    private SortedMap<String, byte[]> deployed() {
        SortedMap<String, byte[]> files = new TreeMap<>();
        repository
                .createDeploymentQuery()
                .deploymentName(ModelDeployment.NAME)
                .orderByDeploymentTime()
                .desc()
                .listPage(0, 1)
                .forEach(last -> {
                    if (repository.getDeploymentResourceNames(last.getId()).contains(RegionModels.LIST)) {
                        new String(content(last.getId(), RegionModels.LIST), StandardCharsets.UTF_8)
                                .lines()
                                .forEach(it -> files.put(it, content(last.getId(), it)));
                    }
                });
        if (!files.isEmpty()) {
            LOG.warn(
                    "hito.models-dir names no folder: the {} files of the region go on as they were deployed last. Name their folder, or start with --hito.models-dir={} to work with the models of Hito",
                    files.size(),
                    NONE);
        }
        return files;
    }

    private byte[] content(String deployment, String name) {
        try (InputStream content = repository.getResourceAsStream(deployment, name)) {
            return content.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
