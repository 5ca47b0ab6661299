package org.hito.workflow.engine;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.camunda.bpm.engine.RepositoryService;
import org.camunda.bpm.engine.repository.ProcessDefinition;
import org.hito.workflow.region.FormRole;
import org.hito.workflow.region.RegionModels;
import org.springframework.stereotype.Component;

/** Looks up which deployed forms are reviews, and which of their fields repeat earlier answers. */
@Component
public class FormRoles {

    private final Map<String, Map<String, FormRole>> byDeployment = new ConcurrentHashMap<>();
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
    private Map<String, FormRole> in(String deployment) {
        Map<String, FormRole> roles = byDeployment.get(deployment);
        if (roles == null) {
            Map<String, byte[]> files = new HashMap<>();
            repository.getDeploymentResources(deployment).forEach(it -> files.put(it.getName(), it.getBytes()));
            roles = FormRole.of(
                    files,
                    RegionModels.regionalNames(files),
                    ShippedModels.files().keySet());
            byDeployment.put(deployment, roles);
        }
        return roles;
    }
}
