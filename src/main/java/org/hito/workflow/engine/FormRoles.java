package org.hito.workflow.engine;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.camunda.bpm.engine.RepositoryService;
import org.camunda.bpm.engine.repository.ProcessDefinition;
import org.hito.workflow.region.RegionModels;
import org.hito.workflow.validation.FormRole;
import org.hito.workflow.validation.RequestModel;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Looks up which deployed forms are reviews, and which of their fields repeat earlier answers. */
@Component
public class FormRoles {

    private final Map<String, Map<String, FormRole>> byDeployment = new ConcurrentHashMap<>();
    private final Map<String, Set<String>> approvingEnds = new ConcurrentHashMap<>();

    private final RepositoryService repository;

    FormRoles(RepositoryService repository) {
        this.repository = repository;
    }

    public FormRole of(String deployment, String process, String form) {
        if (ShippedModels.hasForm(form)) {
            return FormRole.NONE;
        }
        Map<String, FormRole> roles = in(deployment);
        return roles.getOrDefault(FormRole.key(process, form), roles.getOrDefault(form, FormRole.NONE));
    }

    public FormRole inDefinition(String definition, String form) {
        if (ShippedModels.hasForm(form)) {
            return FormRole.NONE;
        }
        ProcessDefinition process = repository.getProcessDefinition(definition);
        return of(process.getDeploymentId(), process.getKey(), form);
    }

    /** Whether the release that a process definition belongs to has any review. */
    public boolean hasReviews(String definition) {
        return in(repository.getProcessDefinition(definition).getDeploymentId()).values().stream()
                .anyMatch(FormRole::review);
    }

    /** Loads outside the map's lock, because a thread that waits for it may hold the last database connection. */
    /** Whether a request that reaches this end event is approved. */
    public boolean approves(String definition, @Nullable String endEvent) {
        Set<String> ends = approvingEnds.get(definition);
        if (ends == null) {
            ProcessDefinition process = repository.getProcessDefinition(definition);
            ends = RequestModel.approvingEnds(
                    process.getResourceName(),
                    files(process.getDeploymentId()),
                    ShippedModels.files().keySet());
            approvingEnds.put(definition, ends);
        }
        return ends.contains(endEvent);
    }

    private Map<String, FormRole> in(String deployment) {
        Map<String, FormRole> roles = byDeployment.get(deployment);
        if (roles == null) {
            Map<String, byte[]> files = files(deployment);
            roles = FormRole.of(
                    files,
                    RegionModels.regionalNames(files),
                    ShippedModels.files().keySet());
            byDeployment.put(deployment, roles);
        }
        return roles;
    }

    private Map<String, byte[]> files(String deployment) {
        Map<String, byte[]> files = new HashMap<>();
        repository.getDeploymentResources(deployment).forEach(it -> files.put(it.getName(), it.getBytes()));
        return files;
    }
}
