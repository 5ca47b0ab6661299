package org.hito.workflow.engine;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.hito.platform.i18n.SearchableMessageSource;
import org.hito.platform.scheduling.Scheduling;
import org.hito.workflow.assignment.Assignees;
import org.hito.workflow.validation.AssignmentCheck;
import org.hito.workflow.validation.ModelFault;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.dao.DataAccessException;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;
import org.springframework.transaction.event.TransactionalEventListener;

/**
 * Caches the English texts and the validation problems of the chamber's active release of customised models. Models, forms
 * and decision tables need no such refresh, because their caches are keyed by version.
 */
@Component
class ActiveReleaseCache implements RegionProblems {

    private static final Logger LOG = LoggerFactory.getLogger(ActiveReleaseCache.class);

    private String loadedDeployment = "";
    private volatile List<ModelFault> faults = List.of();

    /** The models that name a group or a person. These can appear or leave at any time, so they are checked on each request. */
    private volatile Map<String, byte[]> assigningModels = Map.of();

    private final Deployments deployments;
    private final DeployedTexts deployedTexts;
    private final SearchableMessageSource texts;
    private final ModelChecks checks;
    private final Assignees assignees;

    ActiveReleaseCache(
            Deployments deployments,
            DeployedTexts deployedTexts,
            SearchableMessageSource texts,
            ModelChecks checks,
            Assignees assignees) {
        this.deployments = deployments;
        this.deployedTexts = deployedTexts;
        this.texts = texts;
        this.checks = checks;
        this.assignees = assignees;
    }

    @TransactionalEventListener(ModelsDeployed.class)
    synchronized void refresh() {
        deployments
                .latest()
                .map(Deployments.Deployed::id)
                .filter(id -> !id.equals(loadedDeployment))
                .ifPresent(this::load);
    }

    /** Picks up an activation on another instance of Hito. The health check reports a database outage. */
    @Scheduled(initialDelayString = "10s", fixedDelayString = "10s", scheduler = Scheduling.FREQUENT)
    void poll() {
        try {
            refresh();
        } catch (DataAccessException e) {
            LOG.debug("The active release cannot be read", e);
        }
    }

    private void load(String deployment) {
        texts.override(deployedTexts.regional(deployment), Locale.ENGLISH);
        SortedMap<String, byte[]> own = deployments.ownFiles(deployment);
        faults = checks.faults(own).stream().filter(ModelFault::blocksUpload).toList();
        faults.forEach(it -> LOG.warn("A regional model of the active release has a fault: {}", it));
        own.keySet()
                .retainAll(AssignmentCheck.unavailable(own, group -> false, person -> false).stream()
                        .map(ModelFault::file)
                        .toList());
        assigningModels = own;
        loadedDeployment = deployment;
    }

    @Override
    public List<Problem> problems() {
        SortedMap<String, String> details = new TreeMap<>();
        List<ModelFault> all = new ArrayList<>(faults);
        all.addAll(assignees.warnings(assigningModels));
        for (ModelFault fault : all) {
            String detail = (fault.element() + " " + fault.message(LocaleContextHolder.getLocale())).strip();
            details.merge(fault.file(), detail, (first, second) -> first + " " + second);
        }
        return details.entrySet().stream()
                .map(it -> new Problem(it.getKey(), it.getValue()))
                .toList();
    }
}
