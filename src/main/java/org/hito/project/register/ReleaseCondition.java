package org.hito.project.register;

import java.util.UUID;
import org.hito.platform.Permission;

/** A reason outside its projects why nobody may release money in an initiative. */
public interface ReleaseCondition {

    Permission toRelease(UUID initiative);
}
