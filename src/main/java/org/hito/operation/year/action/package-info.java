/** The actions of a running plan: their progress, baselines, owners and deadlines. */
@NullMarked
package org.hito.operation.year.action;

import org.jspecify.annotations.NullMarked;
