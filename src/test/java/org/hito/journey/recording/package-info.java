/**
 * The programs with which {@code src/build/record-release.sh} records the fixture of a release. They talk to the released jar
 * over HTTP, as its users do.
 */
package org.hito.journey.recording;
