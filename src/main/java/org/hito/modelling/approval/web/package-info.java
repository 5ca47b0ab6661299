/** The page and REST API that show what a model release (a version of the processes and forms) changes. */
@NullMarked
package org.hito.modelling.approval.web;

import org.jspecify.annotations.NullMarked;
