package org.hito.project.register;

import java.util.UUID;
import org.hito.platform.Permission;

/** A rule outside the projects that can block all releases of money in an initiative. */
public interface ReleaseCondition {

    Permission toRelease(UUID initiative);
}
