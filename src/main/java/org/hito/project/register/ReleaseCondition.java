package org.hito.project.register;

import java.util.UUID;
import org.hito.platform.Permission;

/** Lets another module block the release of budget to all projects of an initiative. */
public interface ReleaseCondition {

    Permission toRelease(UUID initiative);
}
