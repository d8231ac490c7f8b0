"""What a `[[matches]]` table says, and the markets that it gives for each match."""
