/** The page and the API that show what a release changes. */
@NullMarked
package org.hito.modelling.approval.web;

import org.jspecify.annotations.NullMarked;
