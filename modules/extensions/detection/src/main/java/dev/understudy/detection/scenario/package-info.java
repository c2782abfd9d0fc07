/** Stories about failure detectors, for the command line and the notebook. */
package dev.understudy.detection.scenario;
