package org.hito.project.register;

import java.util.UUID;
import org.hito.platform.Permission;

/** A check that another module implements to block all releases of project money in an initiative. */
public interface ReleaseCondition {

    Permission toRelease(UUID initiative);
}
