package org.hito.workflow.engine;

import java.nio.file.Path;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.camunda.bpm.engine.ManagementService;
import org.hito.platform.startup.StartupRefused;
import org.hito.workflow.region.RegionFolder;
import org.hito.workflow.validation.ModelFault;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.stereotype.Component;

/**
 * Decides which customised models are deployed at startup: those in the folder {@code hito.models-dir} if it has changed
 * since the last startup, or else those already deployed. A restart therefore never undoes the activation of a release.
 */
@Component
class StartupModelSelector {

    private static final Logger LOG = LoggerFactory.getLogger(StartupModelSelector.class);
    private static final String NONE = "none";

    /** The engine property with the hash of the folder that was last applied, or {@link #NONE}. */
    private static final String APPLIED = "hito.models-dir";

    private final Deployments deployments;
    private final ManagementService management;
    private final ModelChecks checks;
    private final ObjectProvider<InitialModels> initial;

    StartupModelSelector(
            Deployments deployments,
            ManagementService management,
            ModelChecks checks,
            ObjectProvider<InitialModels> initial) {
        this.deployments = deployments;
        this.management = management;
        this.checks = checks;
        this.initial = initial;
    }

    /**
     * Must run in the transaction that deploys the result.
     *
     * @param setting the value of {@code hito.models-dir}
     * @throws StartupRefused if the folder brings a new error
     */
    SortedMap<String, byte[]> choose(String setting) {
        SortedMap<String, byte[]> deployed =
                deployments.latest().map(it -> deployments.ownFiles(it.id())).orElseGet(() -> initialFiles(setting));
        String applied = management.getProperties().get(APPLIED);
        if (setting.isEmpty()) {
            if (NONE.equals(applied)) {
                // Lets a later start with "none" return to the standard models again.
                management.deleteProperty(APPLIED);
            }
            return deployed;
        }
        SortedMap<String, byte[]> folder = setting.equals(NONE) ? new TreeMap<>() : read(setting);
        String state = setting.equals(NONE) ? NONE : ModelDeployment.hash(folder);
        if (state.equals(applied)) {
            LOG.info("hito.models-dir has not changed, so the active model release is kept");
            return deployed;
        }
        // A fault that is already deployed never stops a start, because a newer Hito may check more strictly.
        refuse(checks.faults(folder).stream()
                .filter(it -> !it.warning() && !checks.faults(deployed).contains(it))
                .toList());
        management.setProperty(APPLIED, state);
        return folder;
    }

    private SortedMap<String, byte[]> initialFiles(String setting) {
        InitialModels models = setting.isEmpty() ? initial.getIfAvailable() : null;
        return models == null ? new TreeMap<>() : models.files();
    }

    private static SortedMap<String, byte[]> read(String path) {
        RegionFolder folder = RegionFolder.read(Path.of(path));
        refuse(folder.faults());
        return folder.files();
    }

    private static void refuse(List<ModelFault> faults) {
        if (!faults.isEmpty()) {
            throw new StartupRefused("The models of the region cannot be used, and nothing was changed:"
                    + faults.stream().map(it -> "\n- " + it).collect(Collectors.joining())
                    + "\nFix them, or start without hito.models-dir to keep the active release.");
        }
    }
}
