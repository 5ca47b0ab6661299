/**
 * The team's work within a project's stages: revising the idea, screening and planning the project, and reporting
 * progress and results.
 */
@NullMarked
package org.hito.project.work;

import org.jspecify.annotations.NullMarked;
