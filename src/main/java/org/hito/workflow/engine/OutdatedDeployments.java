package org.hito.workflow.engine;

import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.commons.codec.digest.DigestUtils;
import org.camunda.bpm.engine.RepositoryService;
import org.camunda.bpm.engine.repository.Resource;
import org.hito.workflow.region.RegionModels;
import org.hito.workflow.validation.RegionTranslations;
import org.springframework.stereotype.Component;

/** Finds the older Camunda deployments whose models or forms differ from the latest in a way that affects running processes. */
@Component
public class OutdatedDeployments {

    private static final Pattern DRAWING = Pattern.compile("<((?:\\w+:)?BPMNDiagram)\\b.*?</\\1>", Pattern.DOTALL);

    /** A deployment never changes. */
    private final Map<String, Map<String, String>> hashes = new ConcurrentHashMap<>();

    private final Deployments deployments;
    private final RepositoryService repository;

    OutdatedDeployments(Deployments deployments, RepositoryService repository) {
        this.deployments = deployments;
        this.repository = repository;
    }

    public List<String> among(Collection<String> candidates) {
        String latest = deployments.latest().orElseThrow().id();
        return candidates.stream()
                .filter(it -> !it.equals(latest) && differ(hashes(it), hashes(latest)))
                .toList();
    }

    /** An added model or form does not count: running work could reach it only through a changed model. */
    private static boolean differ(Map<String, String> old, Map<String, String> latest) {
        return !latest.entrySet().containsAll(old.entrySet())
                || RegionTranslations.ENGLISH.stream().anyMatch(it -> latest.containsKey(it) && !old.containsKey(it));
    }

    private Map<String, String> hashes(String deployment) {
        return hashes.computeIfAbsent(
                deployment,
                id -> repository.getDeploymentResources(id).stream()
                        .filter(it -> !it.getName().equals(RegionModels.LIST))
                        .collect(Collectors.toMap(Resource::getName, OutdatedDeployments::hashWithoutDrawing)));
    }

    private static String hashWithoutDrawing(Resource file) {
        // This charset keeps every byte, whatever the file's own encoding is.
        String content = new String(file.getBytes(), StandardCharsets.ISO_8859_1);
        return DigestUtils.sha256Hex(
                file.getName().endsWith(".bpmn") ? DRAWING.matcher(content).replaceAll("") : content);
    }
}
